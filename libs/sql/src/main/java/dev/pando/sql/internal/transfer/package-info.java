/// Copies and exports all entities of a database, without a node and without the application's classes.
@NullMarked
package dev.pando.sql.internal.transfer;

import org.jspecify.annotations.NullMarked;
