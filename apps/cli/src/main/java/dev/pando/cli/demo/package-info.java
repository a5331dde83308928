/// `pando demo`: processes donations on several nodes, and kills one of them half-way. Start with `Demo`.
///
/// - The nodes: `NodeProcess` starts a `DemoNode` in a JVM of its own, with `NodeSettings` and a `DemoProfile`.
/// - The input: `Donations` and `ImportOptions`.
/// - The result: `DemoReport` and `DemoText`.
@NullMarked
package dev.pando.cli.demo;

import org.jspecify.annotations.NullMarked;
