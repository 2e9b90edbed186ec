//! Runs Rust client scenarios: `pulsewire-rust-scenarios serviceUrl adminUrl name...`, or `... list`.
//! Prints `ok name` or `failed name reason` for each.

use std::{env, time::Duration};

use futures::TryStreamExt;
use pulsar::{
    compression::{Compression, CompressionLz4, CompressionSnappy, CompressionZlib, CompressionZstd},
    consumer::{Consumer, ConsumerOptions, InitialPosition},
    producer::{Producer, ProducerOptions},
    proto::MessageIdData,
    reader::Reader,
    Pulsar, SubType, TokioExecutor,
};
use tokio::time::timeout;

type Failure = Box<dyn std::error::Error + Send + Sync>;

const NAMES: [&str; 9] = [
    "exclusive", "failover", "shared", "key-shared", "batches", "compression", "negative-ack", "seek", "reader",
];

struct Context {
    pulsar: Pulsar<TokioExecutor>,
    topic: String,
}

impl Context {
    async fn producer(&self, options: ProducerOptions) -> Result<Producer<TokioExecutor>, Failure> {
        Ok(self.pulsar.producer().with_topic(&self.topic).with_options(options).build().await?)
    }

    async fn consumer(&self, kind: SubType) -> Result<Consumer<Vec<u8>, TokioExecutor>, Failure> {
        let builder = self.pulsar.consumer().with_topic(&self.topic).with_subscription("s").with_subscription_type(kind);
        let options = ConsumerOptions::default().with_initial_position(InitialPosition::Earliest);
        Ok(builder.with_options(options).build().await?)
    }
}

fn check(holds: bool, what: impl Into<String>) -> Result<(), Failure> {
    if holds { Ok(()) } else { Err(what.into().into()) }
}

async fn produce(context: &Context, count: usize, options: ProducerOptions) -> Result<Vec<MessageIdData>, Failure> {
    let mut producer = context.producer(options).await?;
    let mut receipts = Vec::new();
    for index in 0..count {
        let message = producer.create_message().with_content(index.to_string()).with_key(format!("k{}", index % 5));
        receipts.push(message.with_property("p", "v").send_non_blocking().await?);
    }
    producer.send_batch().await.ok();
    let mut ids = Vec::new();
    for receipt in receipts {
        let answer = timeout(Duration::from_secs(10), receipt).await??;
        ids.push(answer.message_id.ok_or("a receipt without a message id")?);
    }
    Ok(ids)
}

/// Receives `0..count` in order and acknowledges each.
async fn consume(consumer: &mut Consumer<Vec<u8>, TokioExecutor>, count: usize) -> Result<(), Failure> {
    for index in 0..count {
        let message = timeout(Duration::from_secs(10), consumer.try_next()).await??.ok_or("the consumer ended")?;
        let text = String::from_utf8(message.deserialize())?;
        check(text == index.to_string(), format!("expected {index}, got {text}"))?;
        consumer.ack(&message).await?;
    }
    Ok(())
}

async fn subscription(context: &Context, kind: SubType) -> Result<(), Failure> {
    let mut consumer = context.consumer(kind).await?;
    produce(context, 30, ProducerOptions::default()).await?;
    consume(&mut consumer, 30).await
}

async fn batches(context: &Context) -> Result<(), Failure> {
    let mut consumer = context.consumer(SubType::Exclusive).await?;
    produce(context, 25, ProducerOptions { batch_size: Some(10), ..Default::default() }).await?;
    consume(&mut consumer, 25).await
}

async fn compression(context: &Context) -> Result<(), Failure> {
    let mut consumer = context.consumer(SubType::Exclusive).await?;
    let kinds = [
        Compression::None,
        Compression::Lz4(CompressionLz4::default()),
        Compression::Zlib(CompressionZlib::default()),
        Compression::Zstd(CompressionZstd::default()),
        Compression::Snappy(CompressionSnappy::default()),
    ];
    for kind in kinds {
        produce(context, 5, ProducerOptions { compression: Some(kind), ..Default::default() }).await?;
        consume(&mut consumer, 5).await?;
    }
    Ok(())
}

async fn negative_ack(context: &Context) -> Result<(), Failure> {
    let mut consumer = context.consumer(SubType::Shared).await?;
    produce(context, 1, ProducerOptions::default()).await?;
    for _ in 0..2 {
        let message = timeout(Duration::from_secs(10), consumer.try_next()).await??.ok_or("the consumer ended")?;
        consumer.nack(&message).await?;
    }
    consume(&mut consumer, 1).await
}

/// Uses Failover because `seek` creates a new consumer while the old one, which the broker closed, is resubscribing.
/// The old one is dropped last, so on an Exclusive subscription the second to arrive would be rejected forever.
async fn seek(context: &Context) -> Result<(), Failure> {
    let mut consumer = context.consumer(SubType::Failover).await?;
    produce(context, 10, ProducerOptions::default()).await?;
    consume(&mut consumer, 10).await?;
    consumer.seek(None, None, Some(1), context.pulsar.clone()).await?;
    consume(&mut consumer, 10).await
}

async fn reader(context: &Context) -> Result<(), Failure> {
    let ids = produce(context, 10, ProducerOptions::default()).await?;
    let options = ConsumerOptions::default().starting_on_message(ids[4].clone());
    let builder = context.pulsar.reader().with_topic(&context.topic);
    let mut reader: Reader<Vec<u8>, TokioExecutor> = builder.with_options(options).into_reader().await?;
    let message = timeout(Duration::from_secs(10), reader.try_next()).await??.ok_or("the reader ended")?;
    let text = String::from_utf8(message.deserialize())?;
    check(text == "4" || text == "5", format!("the first message read is {text}"))
}

async fn run(context: &Context, name: &str) -> Result<(), Failure> {
    match name {
        "exclusive" => subscription(context, SubType::Exclusive).await,
        "failover" => subscription(context, SubType::Failover).await,
        "shared" => subscription(context, SubType::Shared).await,
        "key-shared" => subscription(context, SubType::KeyShared).await,
        "batches" => batches(context).await,
        "compression" => compression(context).await,
        "negative-ack" => negative_ack(context).await,
        "seek" => seek(context).await,
        "reader" => reader(context).await,
        _ => Err(format!("there is no scenario {name}").into()),
    }
}

#[tokio::main]
async fn main() -> Result<(), Failure> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    if arguments[0] == "list" {
        println!("{}", NAMES.join("\n"));
        return Ok(());
    }
    for name in &arguments[2..] {
        let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH)?.as_nanos();
        let pulsar: Pulsar<_> = Pulsar::builder(&arguments[0], TokioExecutor).build().await?;
        let context = Context { pulsar, topic: format!("persistent://public/default/rust-{name}-{now}") };
        match timeout(Duration::from_secs(60), run(&context, name)).await {
            Ok(Ok(())) => println!("ok {name}"),
            Ok(Err(error)) => println!("failed {name} {}", error.to_string().replace('\n', " ")),
            Err(_) => println!("failed {name} it did not end within a minute"),
        }
    }
    Ok(())
}
