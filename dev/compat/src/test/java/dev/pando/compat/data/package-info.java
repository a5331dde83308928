/// Opens data that releases 0.1 (`f25e999`) and 0.2 (`00ae678`) have stored, with today's build.
@NullMarked
package dev.pando.compat.data;

import org.jspecify.annotations.NullMarked;
