/// An application that uses the starter as its users do.
@NullMarked
package dev.pando.shop;

import org.jspecify.annotations.NullMarked;
