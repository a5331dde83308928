/// What the measured nodes of Pando share: [PandoMember] joins a cluster, [PandoProcess] runs a piece of work as a
/// process, [PandoGenerations] replaces a registry or supervisor by an empty one, and [PandoEcho] answers calls.
@NullMarked
package dev.pando.bench.node;

import org.jspecify.annotations.NullMarked;
