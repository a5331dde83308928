/// The record of one run: everything that the application, its clients and its platform have seen.
@NullMarked
package dev.pando.proof.judge.history;

import org.jspecify.annotations.NullMarked;
