/// Plans: an application, and what its platform does to it, drawn from a seed or read from one line.
@NullMarked
package dev.pando.proof.judge.plan;

import org.jspecify.annotations.NullMarked;
