/// Shows that the test kits, SQLite and PostgreSQL treat values alike.
@NullMarked
package dev.pando.compat.values;

import org.jspecify.annotations.NullMarked;
