/// Tests of `examples/auction` as a cluster of executable jars. `.ci/auction` runs them.
@NullMarked
package dev.pando.auction;

import org.jspecify.annotations.NullMarked;
