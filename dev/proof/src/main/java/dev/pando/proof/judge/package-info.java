/// The judge of `pando simulate --suite workers`: it searches generated applications for broken guarantees, and for
/// regressions against another release.
///
/// A seed draws a `plan`. The package `play` runs it and records a `history`, which `check` holds against the manual.
/// This package repeats that on two releases, confirms a finding on further seeds, and shrinks its plan.
@NullMarked
package dev.pando.proof.judge;

import org.jspecify.annotations.NullMarked;
