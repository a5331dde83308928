/// nginx for the tests that need a reverse proxy; shipped with no module.
@NullMarked
package dev.pando.nginx;

import org.jspecify.annotations.NullMarked;
