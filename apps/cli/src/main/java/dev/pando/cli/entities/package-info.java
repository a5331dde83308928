/// `pando entities`, which copies and exports the stored data of entities.
@NullMarked
package dev.pando.cli.entities;

import org.jspecify.annotations.NullMarked;
