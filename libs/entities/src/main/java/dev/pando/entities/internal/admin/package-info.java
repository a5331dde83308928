/// What operators read. `Catalog` lists ids and dead letters. `Inspector` serves `EntityObserver`, and asks the
/// `NodeStatistics` of each node. `Support` finds stuck entities.
@NullMarked
package dev.pando.entities.internal.admin;

import org.jspecify.annotations.NullMarked;
