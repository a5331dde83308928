/// An application with tables of its own, JPA and Spring Data.
@NullMarked
package dev.pando.club;

import org.jspecify.annotations.NullMarked;
