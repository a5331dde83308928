/// Joins Spring's transactions and Pando's, in both directions. `SpringWriteContext` has the design note.
@NullMarked
package dev.pando.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
