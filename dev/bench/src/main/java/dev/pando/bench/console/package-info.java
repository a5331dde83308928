/// `pando bench console`: what metrics and an open page of the console take from the processes of a node. Start with
/// [ConsoleBench].
@NullMarked
package dev.pando.bench.console;

import org.jspecify.annotations.NullMarked;
