/// Builds the node from the application's properties, classes and data source, and ties it to the context's
/// lifecycle.
@NullMarked
package dev.pando.spring.internal;

import org.jspecify.annotations.NullMarked;
