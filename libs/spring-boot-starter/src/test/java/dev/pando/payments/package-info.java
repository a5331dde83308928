/// A web application whose workers and jobs have effects outside of Pando.
@NullMarked
package dev.pando.payments;

import org.jspecify.annotations.NullMarked;
