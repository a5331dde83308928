/// Holds a history against the manual. The checks see nothing but the plan and the history.
@NullMarked
package dev.pando.proof.judge.check;

import org.jspecify.annotations.NullMarked;
