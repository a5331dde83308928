/// An action that expects a transaction from Spring.
@NullMarked
package dev.pando.mistakes.transactional;

import org.jspecify.annotations.NullMarked;
