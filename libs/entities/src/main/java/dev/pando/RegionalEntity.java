package dev.pando;

/// An [Entity] that runs only on the nodes of one region, and is stored in that region's database if it has one.
///
/// ```java
/// record Wallet(String region, String id) implements RegionalEntity<Wallet.Add, Long> {
///     record Add(long n) implements Ask<Wallet, Long> {}
///     public Long init() { return 0L; }
///     public Step<Long> handle(Add add, Long sum) { return Step.reply(add, sum + add.n(), sum + add.n()); }
/// }
/// ```
///
/// Any node can call it. A call from its own region waits for no other region. A call from elsewhere goes through a
/// node of the region, and fails as unavailable while there is none: the entity never moves to another region.
///
/// With a [regional database][Pando.Builder#regionalDatabase(javax.sql.DataSource)], its id, state and requests
/// stay in the region, except for the requests and answers of a caller elsewhere, and for what it sends or
/// publishes.
public interface RegionalEntity<M, S> extends Entity<M, S> {

    /// The region of this entity, as given to [Pando.Builder#region] on the nodes there.
    ///
    /// It is part of the entity's identity, so it must follow from the record's components alone, and never change.
    /// A component named `region` implements this method.
    String region();
}
