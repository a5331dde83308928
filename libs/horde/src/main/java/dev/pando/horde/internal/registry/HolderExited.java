package dev.pando.horde.internal.registry;

import dev.pando.core.Notice;

/// Tells the server that a process of its node has ended, which held this name.
record HolderExited(Grant grant) implements Notice {}
