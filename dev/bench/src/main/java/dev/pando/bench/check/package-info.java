/// `pando bench --check`: notices a commit that makes Pando slower. [SpeedCheck] starts JVMs and compares their ratios
/// with the [StatedRatio]s. In each JVM [RatioMeter] times the two sides of one [Comparison] by turns: Pando, and
/// a baseline such as [PlainThreads] or Pekko.
@NullMarked
package dev.pando.bench.check;

import org.jspecify.annotations.NullMarked;
