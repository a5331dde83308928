/// Four programs of the Savina suite (Shams Imam and Vivek Sarkar, AGERE 2014), as works of `pando bench local`.
///
/// - Each [Program] is a record that describes the algorithm, holds its sizes, and has the logic that Pando and Pekko
///   share: [Big], [Banking], [Philosophers] and [Chameneos]. [Lehmer] makes their random choices.
/// - [PandoSavina] runs Pando's versions. The packages `pekko` and `beam` have those of the peers.
@NullMarked
package dev.pando.bench.savina;

import org.jspecify.annotations.NullMarked;
