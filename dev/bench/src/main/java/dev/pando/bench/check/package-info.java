/// `pando bench --check`: notices a commit that makes Pando slower. [SpeedCheck] starts JVMs and compares their ratios
/// with the [StatedRatio]s. In each JVM [RatioMeter] times the two sides of each [Comparison] by turns: Pando, and
/// [PlainThreads] or other plain code that does the same.
@NullMarked
package dev.pando.bench.check;

import org.jspecify.annotations.NullMarked;
