/// Chromium for the tests that read the console's page; shipped with no module.
@NullMarked
package dev.pando.browser;

import org.jspecify.annotations.NullMarked;
