/// `pando bench local`: one node. [LocalMeter] measures a [LocalSubject]: [PandoLocalSubject], [JdkSubject], or
/// Pekko's.
///
/// - [PandoCounter], [PandoPopulation], [PandoRing] and [PandoSkynet] are the processes that are measured.
/// - [OutsideCalls] has the threads that call Pando or Pekko from outside.
/// - [LoadBenchmark] runs some of the same work under JMH.
@NullMarked
package dev.pando.bench.local;

import org.jspecify.annotations.NullMarked;
