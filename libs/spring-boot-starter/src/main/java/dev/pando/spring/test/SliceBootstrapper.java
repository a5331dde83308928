package dev.pando.spring.test;

import org.springframework.boot.test.autoconfigure.TestSliceTestContextBootstrapper;

/// Finds the application class of a [PandoTest], and applies its properties.
final class SliceBootstrapper extends TestSliceTestContextBootstrapper<PandoTest> {}
