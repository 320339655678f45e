/** Meeting rooms, with NestJS and pg. @oxc-node compiles the decorators when the service starts. */
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { BookingsController } from './bookings.controller.ts';
import { BookingsService } from './bookings.service.ts';

@Module({ controllers: [BookingsController], providers: [BookingsService] })
// oxlint-disable-next-line typescript/no-extraneous-class -- NestJS declares modules this way.
class AppModule {}

const app = await NestFactory.create(AppModule);
await app.listen(3000);
