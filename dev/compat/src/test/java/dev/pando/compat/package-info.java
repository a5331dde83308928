/// Earlier releases: their public API, their stored data, and clusters that mix them with this build.
@NullMarked
package dev.pando.compat;

import org.jspecify.annotations.NullMarked;
