/// Classes that are public only because a library creates them. They are no API.
@NullMarked
package dev.pando.donations.internal;

import org.jspecify.annotations.NullMarked;
