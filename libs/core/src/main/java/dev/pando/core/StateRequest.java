package dev.pando.core;

/// An internal request for the state of a server or supervisor. The loop answers it.
record StateRequest() implements Call<Object> {}
