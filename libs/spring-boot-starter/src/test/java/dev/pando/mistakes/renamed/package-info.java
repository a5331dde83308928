/// An application whose entity was renamed without `@WireName`.
@NullMarked
package dev.pando.mistakes.renamed;

import org.jspecify.annotations.NullMarked;
