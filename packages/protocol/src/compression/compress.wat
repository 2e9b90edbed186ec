;; Compresses to a raw LZ4 or Snappy block. The JavaScript encoders describe the formats.
;;
;; Memory: the match table at 0, and the host's buffers from 65536, so that an empty slot is too far away to match. The
;; host leaves 64 spare bytes after the input and the output, because copies and comparisons work on whole vectors.
;; Each function that writes returns the next output address.
(module
  (memory (export "memory") 1)

  ;; Both exports return the end of the output.
  (func (export "lz4") (param $start i32) (param $end i32) (param $out i32) (result i32)
    (call $compress (i32.const 0) (local.get $start) (local.get $end) (local.get $out)))

  (func (export "snappy") (param $start i32) (param $end i32) (param $out i32) (result i32)
    (call $compress (i32.const 1) (local.get $start) (local.get $end)
      (call $writeVarint (local.get $out) (i32.sub (local.get $end) (local.get $start)))))

  (func $compress (param $isSnappy i32) (param $start i32) (param $end i32) (param $out i32) (result i32)
    (local $at i32) (local $literals i32) (local $slot i32) (local $distance i32) (local $matchEnd i32)
    (local $lastStart i32) (local $misses i32)
    (memory.fill (i32.const 0) (i32.const 0) (i32.const 32768))
    (local.set $at (local.get $start))
    (local.set $literals (local.get $start))
    ;; In LZ4, the last match starts 12 bytes or more before the end, and is followed by 5 literals or more.
    (local.set $lastStart (i32.sub (local.get $end) (i32.const 12)))
    (block $done
      (loop $sequence
        (local.set $misses (i32.const 64))
        (block $found
          (loop $search
            (br_if $done (i32.gt_u (local.get $at) (local.get $lastStart)))
            (local.set $slot (call $slotOf (local.get $at)))
            (local.set $distance (i32.sub (local.get $at) (i32.load (local.get $slot))))
            (i32.store (local.get $slot) (local.get $at))
            (if (i32.le_u (local.get $distance) (i32.const 65535))
              (then (br_if $found
                (i32.eq (i32.load (local.get $at)) (i32.load (i32.sub (local.get $at) (local.get $distance)))))))
            ;; The step grows with each miss, to skip incompressible data quickly.
            (local.set $at (i32.add (local.get $at) (i32.shr_u (local.get $misses) (i32.const 6))))
            (local.set $misses (i32.add (local.get $misses) (i32.const 1)))
            (br $search)))
        (local.set $matchEnd (call $matchEnd (local.get $at) (local.get $distance) (i32.sub (local.get $end) (i32.const 5))))
        (local.set $out
          (if (result i32) (local.get $isSnappy)
            (then (call $writeSnappyCopies
              (call $writeSnappyLiterals (local.get $out) (local.get $literals) (i32.sub (local.get $at) (local.get $literals)))
              (local.get $distance) (i32.sub (local.get $matchEnd) (local.get $at))))
            (else (call $writeLz4Sequence (local.get $out) (local.get $literals) (i32.sub (local.get $at) (local.get $literals))
              (local.get $distance) (i32.sub (i32.sub (local.get $matchEnd) (local.get $at)) (i32.const 4))))))
        (local.set $literals (local.tee $at (local.get $matchEnd)))
        (br $sequence)))
    (if (result i32) (local.get $isSnappy)
      (then (call $writeSnappyLiterals (local.get $out) (local.get $literals) (i32.sub (local.get $end) (local.get $literals))))
      (else (call $writeLz4Literals (local.get $out) (local.get $literals) (i32.sub (local.get $end) (local.get $literals)) (i32.const 0)))))

  (func $slotOf (param $at i32) (result i32)
    (i32.shl
      (i32.wrap_i64 (i64.shr_u (i64.mul (i64.load (local.get $at)) (i64.const 0xcf1bbcdcbb000000)) (i64.const 51)))
      (i32.const 2)))

  (func $matchEnd (param $at i32) (param $distance i32) (param $limit i32) (result i32)
    (local $equal i32)
    (loop $step
      (local.set $equal (i32.ctz (i32.add (i32.const 1) (i8x16.bitmask
        (i8x16.eq (v128.load (local.get $at)) (v128.load (i32.sub (local.get $at) (local.get $distance))))))))
      (local.set $at (i32.add (local.get $at) (local.get $equal)))
      (if (i32.ge_u (local.get $at) (local.get $limit)) (then (return (local.get $limit))))
      (br_if $step (i32.eq (local.get $equal) (i32.const 16))))
    (local.get $at))

  (func $copy (param $to i32) (param $from i32) (param $count i32) (result i32)
    (if (i32.le_u (local.get $count) (i32.const 32))
      (then
        (v128.store (local.get $to) (v128.load (local.get $from)))
        (v128.store offset=16 (local.get $to) (v128.load offset=16 (local.get $from))))
      (else (memory.copy (local.get $to) (local.get $from) (local.get $count))))
    (i32.add (local.get $to) (local.get $count)))

  (func $writeLz4Sequence (param $out i32) (param $from i32) (param $count i32) (param $distance i32) (param $code i32) (result i32)
    (local.set $out (call $writeLz4Literals (local.get $out) (local.get $from) (local.get $count) (local.get $code)))
    (i32.store16 (local.get $out) (local.get $distance))
    (call $writeLz4Length (i32.add (local.get $out) (i32.const 2)) (local.get $code)))

  (func $writeLz4Literals (param $out i32) (param $from i32) (param $count i32) (param $code i32) (result i32)
    (i32.store8 (local.get $out)
      (i32.or (i32.shl (call $atMost15 (local.get $count)) (i32.const 4)) (call $atMost15 (local.get $code))))
    (call $copy (call $writeLz4Length (i32.add (local.get $out) (i32.const 1)) (local.get $count)) (local.get $from) (local.get $count)))

  (func $atMost15 (param $n i32) (result i32)
    (select (local.get $n) (i32.const 15) (i32.lt_u (local.get $n) (i32.const 15))))

  (func $writeLz4Length (param $out i32) (param $rest i32) (result i32)
    (local.set $rest (i32.sub (local.get $rest) (i32.const 15)))
    (if (i32.ge_s (local.get $rest) (i32.const 255))
      (then (loop $run
        (i32.store8 (local.get $out) (i32.const 255))
        (local.set $out (i32.add (local.get $out) (i32.const 1)))
        (br_if $run (i32.ge_s (local.tee $rest (i32.sub (local.get $rest) (i32.const 255))) (i32.const 255))))))
    (i32.store8 (local.get $out) (local.get $rest))
    (i32.add (local.get $out) (i32.ge_s (local.get $rest) (i32.const 0))))

  (func $writeVarint (param $out i32) (param $n i32) (result i32)
    (loop $byte
      (if (i32.gt_u (local.get $n) (i32.const 127))
        (then
          (i32.store8 (local.get $out) (i32.or (local.get $n) (i32.const 128)))
          (local.set $out (i32.add (local.get $out) (i32.const 1)))
          (local.set $n (i32.shr_u (local.get $n) (i32.const 7)))
          (br $byte))))
    (i32.store8 (local.get $out) (local.get $n))
    (i32.add (local.get $out) (i32.const 1)))

  (func $writeSnappyLiterals (param $out i32) (param $from i32) (param $count i32) (result i32)
    (local $code i32) (local $bytes i32)
    (local.set $code (i32.sub (local.get $count) (i32.const 1)))
    (if (i32.ge_s (local.get $code) (i32.const 60))
      (then
        (local.set $bytes (i32.sub (i32.const 4) (i32.shr_u (i32.clz (local.get $code)) (i32.const 3))))
        (i32.store offset=1 (local.get $out) (local.get $code))
        (local.set $code (i32.add (local.get $bytes) (i32.const 59)))))
    (i32.store8 (local.get $out) (i32.shl (local.get $code) (i32.const 2)))
    (call $copy (i32.add (i32.add (local.get $out) (local.get $bytes)) (i32.ne (local.get $count) (i32.const 0)))
      (local.get $from) (local.get $count)))

  (func $writeSnappyCopies (param $out i32) (param $distance i32) (param $count i32) (result i32)
    (local $isShort i32)
    (loop $piece
      (if (i32.gt_u (local.get $count) (i32.const 64))
        (then
          (i32.store (local.get $out) (i32.or (i32.shl (local.get $distance) (i32.const 8)) (i32.const 0xfe)))
          (local.set $out (i32.add (local.get $out) (i32.const 3)))
          (local.set $count (i32.sub (local.get $count) (i32.const 64)))
          (br $piece))))
    (local.set $isShort (i32.and
      (i32.lt_u (i32.sub (local.get $count) (i32.const 4)) (i32.const 8))
      (i32.lt_u (local.get $distance) (i32.const 2048))))
    (i32.store8 (local.get $out)
      (select
        (i32.or (i32.sub (i32.shl (local.get $count) (i32.const 2)) (i32.const 15))
          (i32.shl (i32.shr_u (local.get $distance) (i32.const 8)) (i32.const 5)))
        (i32.sub (i32.shl (local.get $count) (i32.const 2)) (i32.const 2))
        (local.get $isShort)))
    (i32.store16 offset=1 (local.get $out) (local.get $distance))
    (i32.sub (i32.add (local.get $out) (i32.const 3)) (local.get $isShort))))
