/// `pando bench codec`: one message, a [Purchase], written and read by several codecs. Start with [MeasuredCodec],
/// which lists them.
///
/// - [CodecBench] times the first message in fresh JVMs, each of which runs [FirstMessage].
/// - [CodecBenchmark] times all later messages under JMH.
@NullMarked
package dev.pando.bench.codec;

import org.jspecify.annotations.NullMarked;
