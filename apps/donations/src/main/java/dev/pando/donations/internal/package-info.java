/// Classes that are public only because other packages or a library need them. They are no API.
@NullMarked
package dev.pando.donations.internal;

import org.jspecify.annotations.NullMarked;
