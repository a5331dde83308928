/// Health, readiness, meters and the console under Actuator.
@NullMarked
package dev.pando.spring.internal.actuator;

import org.jspecify.annotations.NullMarked;
