/// `pando demo`: processes donations on several nodes, and kills one of them half-way. Start with `Demo`.
///
/// - The nodes: `NodeProcess` starts a `DemoNode` in a JVM of its own, with `NodeSettings` and a `DemoProfile`.
/// - The input: `Donations` and `ImportOptions`.
/// - The result: `Confirmations`, `DemoReport` and `DemoText`, and after a failure the `DemoLog`.
///
/// `pando demo --split`: three centres go on through a network partition. Start with `SplitDemo`.
///
/// - The centres: each `Centre` runs `CentreMain` in a JVM of its own, and reaches the others through the
///   `Backbone`.
/// - The output: a `SplitView`, which is a `LiveView` or a `PlainView`, and the `SplitReport`.
@NullMarked
package dev.pando.cli.demo;

import org.jspecify.annotations.NullMarked;
