/// Entities in Spring Boot tests, without a database or a network: see [dev.pando.spring.test.PandoTest].
@NullMarked
package dev.pando.spring.test;

import org.jspecify.annotations.NullMarked;
