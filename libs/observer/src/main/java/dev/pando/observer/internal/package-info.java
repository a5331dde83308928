/// Types that the packages of this module share.
@NullMarked
package dev.pando.observer.internal;

import org.jspecify.annotations.NullMarked;
