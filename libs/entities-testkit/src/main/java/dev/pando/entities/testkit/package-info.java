/// Tests of entities, none of which needs a database.
///
/// - [EntityTester] runs one handler on the test's thread, and returns its answer, state and effects.
/// - [SimulatedEntities] runs a cluster in virtual time, under injected faults.
/// - [InMemoryPando] starts one node in real time, for tests of the code around the entities.
@NullMarked
package dev.pando.entities.testkit;

import org.jspecify.annotations.NullMarked;
