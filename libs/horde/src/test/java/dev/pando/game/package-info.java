/// Tests of changed builds. They need a package of their own, because the types in Pando's are never compared.
@NullMarked
package dev.pando.game;

import org.jspecify.annotations.NullMarked;
