package dev.pando.horde.internal.registry;

import dev.pando.core.Notice;

/// Notifies the server that the local process that held this name has ended.
record HolderExited(Grant grant) implements Notice {}
