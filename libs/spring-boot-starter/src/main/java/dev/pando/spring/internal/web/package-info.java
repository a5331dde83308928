/// Spring MVC: server-sent events, and HTTP statuses for failed calls.
@NullMarked
package dev.pando.spring.internal.web;

import org.jspecify.annotations.NullMarked;
