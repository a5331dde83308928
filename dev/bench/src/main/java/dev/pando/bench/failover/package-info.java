/// `pando bench failover`: a distributed supervisor whose nodes are killed. [FailoverMeter] measures a
/// [FailoverSubject], Pando's or Pekko's, from a node that survives.
///
/// - [PandoSupervisorNode] is a node with a supervisor, and [PandoWorker] one of its children.
/// - [PandoSupervisorAgent] and [PandoNodeMonitor] report from the other nodes.
/// -  [WorkerAudit] counts the workers that were lost or run twice.
@NullMarked
package dev.pando.bench.failover;

import org.jspecify.annotations.NullMarked;
