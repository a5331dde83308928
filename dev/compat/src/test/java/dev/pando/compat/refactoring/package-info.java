/// A seeded generator of refactorings. It tests that a change of types either keeps all data and all requests, or is
/// refused before it takes effect. It sees Pando only as an application does.
///
/// | step | classes |
/// |---|---|
/// | describe an application's types | `Schema`, `Declaration`, `Member`, `Type` |
/// | change them, and know whether that is safe | `Refactorings`, `Branches`, `Draft`, `TypeGenerator`, `Change` |
/// | compile them | `Sources`, `Build` |
/// | deploy the builds | `History`, `Fleet`, `Platform` |
/// | write and read values | `Clients`, `Handlers`, `Content`, `ContentGenerator`, `Binding` |
/// | check them | `Oracle` |
/// | the same for workers | `WorkerRefactorings`, `WorkerHistory`, `GeneratedWorker`, `WorkerOracle` |
///
/// `-Dpando.seed=17` replays one history. `-Dpando.sources=true` adds the source of each build to a failure.
@NullMarked
package dev.pando.compat.refactoring;

import org.jspecify.annotations.NullMarked;
